class BonusesController < ActionController::API
  def create
    Bonus.perform_async(params[:variant])
    head :accepted
  end
end
